"""The values and rules for importing an edited draft or an existing paper."""
