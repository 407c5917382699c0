"""The knowledge base of what messages mean: the TOML files in `data/`, their index, and the types of their rows."""
