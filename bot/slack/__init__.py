"""The Slack edge: Bolt, request routing, connections, files and OAuth."""
