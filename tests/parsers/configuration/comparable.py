"""The parts of a configuration in a form that can be compared across formats."""


def resources(configuration):
    """Everything of each resource but where it stands."""
    return {
        resource.id: (
            resource.agent,
            resource.kind,
            resource.parameters,
            resource.meta,
            sorted(
                (op.name, op.interval_ms, op.timeout_ms, op.on_fail, op.role, op.more) for op in resource.operations
            ),
            resource.children,
            resource.by_rule,
        )
        for resource in configuration.resources
    }


def constraints(configuration):
    return {
        constraint.id: (constraint.kind, constraint.score, constraint.resources, constraint.node)
        for constraint in configuration.constraints
    }


def settings(configuration):
    return configuration.properties, configuration.rsc_defaults, configuration.op_defaults, configuration.nodes
