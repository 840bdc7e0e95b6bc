"""`/whitepaper`: write, draft and publish the group's white paper."""
