"""What people see of calls to all clusters."""
