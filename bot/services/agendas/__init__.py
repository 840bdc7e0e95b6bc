"""Agendas: read, proposed to, put in order, carried to the next meeting."""

from bot.services.agendas.carrying import carry_over, pick_up
from bot.services.agendas.editing import (
    accept,
    choices,
    edit,
    editable,
    finish,
    move,
    propose,
)
from bot.services.agendas.reading import for_message, proposal_of, shown
