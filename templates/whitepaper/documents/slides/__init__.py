"""The slide deck: what it says, how it looks, and the PowerPoint file."""
