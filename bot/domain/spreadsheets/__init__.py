"""Tables as people keep them: of practices, actions, members or dates."""
