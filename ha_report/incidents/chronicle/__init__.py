"""The chronicle: the events of some services, once each and in order, with who acted and one rank."""
