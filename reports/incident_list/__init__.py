"""The incidents as a list: its rows, their sentences, and the availability of each service."""
