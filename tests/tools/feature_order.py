"""An import-linter contract: one order of features, across all layers."""

from importlinter import Contract, ContractCheck, fields, output


class FeatureOrder(Contract):
    """Each layer holds only features, and a feature imports only earlier ones.

    The built-in layers contract cannot express this: it orders modules within one
    package, and it follows imports through infrastructure, which serves every feature.
    """

    layers = fields.ListField(subfield=fields.StringField())
    features = fields.ListField(subfield=fields.StringField())
    shared = fields.ListField(subfield=fields.StringField())

    def check(self, graph, verbose):  # noqa: ARG002 - the base class names it
        rank = {}
        problems = []
        for layer in self.layers:
            for child in graph.find_children(layer) - set(self.shared):
                feature = child.rpartition(".")[2]
                if feature not in self.features:
                    problems.append(f"{child} is not named after a feature")
                    continue
                modules = {child, *graph.find_descendants(child)}
                rank |= dict.fromkeys(modules, self.features.index(feature))
        problems += [
            f"{module} imports {imported}, which belongs to a later feature"
            for module in rank
            for imported in graph.find_modules_directly_imported_by(module)
            if rank.get(imported, -1) > rank[module]
        ]
        return ContractCheck(kept=not problems, metadata={"problems": problems})

    def render_broken_contract(self, check):
        for problem in sorted(check.metadata["problems"]):
            output.print_error(problem)
