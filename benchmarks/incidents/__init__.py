"""Makes incidents with real services in the lab, and scores what ha-report says of them."""
