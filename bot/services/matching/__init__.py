"""Use cases for offers and requests, matches and introductions."""

from bot.services.matching.introductions import (
    answer,
    introduce_directly,
    list_matches,
    load_agreed,
    load_direct,
    load_original_request,
    load_request,
    propose,
)
from bot.services.matching.offers import (
    close,
    create_offer,
    form_options,
    get_editable,
    list_offers,
    offers_for_practice,
    reopen,
    search_practices,
    update_offer,
)
