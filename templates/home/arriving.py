"""What whoever comes into a group is told beforehand."""


def first_steps(*, asks_cluster: bool) -> str:
    """Say what happens after *Start*."""
    if asks_cluster:
        return "Press *Start*: I ask which cluster you speak for, and you are in."
    return "Press *Start*, and you are in."
