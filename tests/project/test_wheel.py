"""The contents of the installed package, outside a checkout."""

import json
import zipfile

from hatchling.builders.wheel import WheelBuilder

from bot.playground import manifest

from support.paths import ROOT


def test_the_manifest_is_in_the_package_once(tmp_path):
    (wheel,) = WheelBuilder(str(ROOT)).build(
        directory=str(tmp_path), versions=["standard"]
    )

    with zipfile.ZipFile(wheel) as packed:
        found = [name for name in packed.namelist() if name.endswith("manifest.json")]
        assert found == ["bot/manifest.json"]
        assert json.loads(packed.read(found[0])) == manifest.load_manifest()
