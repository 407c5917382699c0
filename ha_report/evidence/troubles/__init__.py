"""Troubles: the failed operations and lost nodes whose causes the diagnosis looks for."""
