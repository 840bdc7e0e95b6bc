ARG BASE=python:3.15-slim-bookworm
FROM ${BASE} AS build
WORKDIR /source
COPY requirements.lock .
RUN python3 -m venv /app \
    && /app/bin/pip install -q --no-deps --require-hashes -r requirements.lock
COPY . .
RUN /app/bin/pip install -q --no-deps --no-build-isolation .

FROM ${BASE}
COPY --from=build /app /app
RUN useradd --uid 10001 --home-dir /data convenor && install -d -o convenor /data
# Nothing is written but /data and /tmp, so the root may be read-only.
USER 10001:10001
WORKDIR /data
VOLUME /data
ENV PATH=/app/bin:/usr/bin:/bin HOST=0.0.0.0 PORT=3000 CONVENOR_BACKUPS=/data/backups
EXPOSE 3000
HEALTHCHECK --interval=15s --timeout=12s --start-period=60s CMD ["python", "-c", \
    "import os, urllib.request as r; r.urlopen(f'http://127.0.0.1:{os.environ[\"PORT\"]}/readyz')"]
ENTRYPOINT ["convenor"]
CMD ["run"]
