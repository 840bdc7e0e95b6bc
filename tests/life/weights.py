"""The register of rules. The more a rule costs, the lower its weight."""

WEIGHTS = {}


def weight(number):
    """Register a function as a rule, which is chosen in proportion to this number."""

    def register(function):
        WEIGHTS[function] = number
        return function

    return register
