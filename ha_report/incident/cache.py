"""The one cache of what follows from an incident.  It lives with the incident, and goes when that goes."""

from __future__ import annotations

from collections.abc import Callable
from functools import wraps
from typing import Any, TypeVar, cast

Function = TypeVar("Function", bound=Callable[..., Any])


def per_incident(function: Function) -> Function:
    """Return a function of an incident and other hashable arguments that works out each result once."""

    @wraps(function)
    def cached(incident: Any, *arguments: Any) -> Any:
        key = (cached, *arguments)
        try:
            return incident.cache[key]
        except KeyError:
            pass
        result = incident.cache[key] = function(incident, *arguments)
        return result

    return cast("Function", cached)
