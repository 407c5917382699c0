"""What messages mean, as data: the TOML files of `data/`, their index, and the type of a row."""
