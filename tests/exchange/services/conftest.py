import pytest

from support.exchange_files import load_corpus


@pytest.fixture
def corpus():
    return load_corpus()
