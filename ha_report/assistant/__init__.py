"""What `ha-report mcp` answers to an AI assistant; nothing here knows the protocol."""
