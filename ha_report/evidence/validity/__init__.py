"""Decides for which time an observation speaks.  Evidence, probes and steps ask here, and do not judge that themselves.

| Module       | Observation              | Holds                                                             |
|--------------|--------------------------|-------------------------------------------------------------------|
| `attempts`   | a line of an operation   | for that attempt                                                  |
| `errors`     | an error in a log        | until the same thing succeeds, or the service restarts or resyncs |
| `node_facts` | a path, unit or setting  | when it was gathered, and back to its last change                 |
| `changes`    | a command or an edit     | from its time on, for what it touches                             |

A cause needs evidence that held at the time of the fault, and a step needs evidence that holds at the end of the files.
"""
