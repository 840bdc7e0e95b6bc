"""Work that the scheduler starts: periodic jobs, maintenance and the clock check."""
