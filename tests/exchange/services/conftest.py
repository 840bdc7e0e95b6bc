import pytest

from support.exchange.exchange_files import load_corpus


@pytest.fixture
def corpus():
    return load_corpus()
