"""The simulator's HTTP server and event loop thread, with network fault injection."""

import asyncio
import logging
import socket
import struct
import threading
from collections.abc import Callable, Coroutine
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import partial
from typing import Any

import uvicorn
from starlette.applications import Starlette

PeerAddress = tuple[str, int] | None  # a connection's peer address
logger = logging.getLogger(__name__)

_POSTING_THREADS = 64  # concurrent HTTP deliveries


class _Server(uvicorn.Server):
    """A uvicorn server that starts and stops without waiting for its 0.1 s tick."""

    def __init__(self, config: uvicorn.Config) -> None:
        super().__init__(config)
        self.up = threading.Event()
        self.stopping = asyncio.Event()

    async def main_loop(self) -> None:
        self.up.set()
        await self.stopping.wait()

    async def shutdown(self, sockets: list[socket.socket] | None = None) -> None:
        for server in self.servers:
            server.close()
        for listener in sockets or []:
            listener.close()
        for connection in list(self.server_state.connections):
            connection.transport.abort()
        for _ in range(50):
            if not self.server_state.tasks:
                break
            await asyncio.sleep(0.002)


class _BlackHole(asyncio.Protocol):
    """A protocol that drops all traffic but forwards the disconnection."""

    def __init__(self, wrapped: asyncio.BaseProtocol) -> None:
        self.wrapped = wrapped

    def connection_lost(self, exc: Exception | None) -> None:
        self.wrapped.connection_lost(exc)


class LoopbackServer:
    """A loopback server in a background thread."""

    def __init__(self, *, host: str, port: int) -> None:
        self._host = host
        self._port = port
        self._server: _Server | None = None
        self._thread: threading.Thread | None = None
        self._loop: asyncio.AbstractEventLoop | None = None
        self.pool: ThreadPoolExecutor | None = None
        self._tasks: set[asyncio.Task[Any]] = set()
        self.url = ""

    def start(self, app: Starlette) -> None:
        """Start the server, and return once it accepts requests."""
        self.pool = ThreadPoolExecutor(_POSTING_THREADS, "playground-post")
        listener = socket.create_server((self._host, self._port), backlog=512)
        self._port = listener.getsockname()[1]
        self.url = f"http://{self._host}:{self._port}"
        config = uvicorn.Config(
            app,
            log_config=None,
            access_log=False,
            lifespan="off",
            http="h11",
            ws="websockets-sansio",
            proxy_headers=False,
            server_header=False,
            date_header=False,
        )
        self._server = server = _Server(config)
        serve = partial(asyncio.run, self._serve(server, listener))
        self._thread = threading.Thread(target=serve, name="playground", daemon=True)
        self._thread.start()
        server.up.wait()

    def close(self) -> None:
        """Abort all connections and stop the thread."""
        loop = self._loop
        self._loop = None  # accept no new work
        if loop is None or self._server is None or self._thread is None:
            return
        loop.call_soon_threadsafe(self._server.stopping.set)
        self._thread.join()
        if self.pool is not None:
            self.pool.shutdown(wait=False, cancel_futures=True)
        self._server = self._thread = self.pool = None

    async def _serve(self, server: _Server, listener: socket.socket) -> None:
        self._loop = asyncio.get_running_loop()
        try:
            await server.serve(sockets=[listener])
        finally:
            server.up.set()  # release waiters even if startup failed

    # Running work in the loop

    def call(self, function: Callable[..., object], *args: object) -> None:
        """Schedule a function call in the loop."""
        if self._loop is not None:
            self._loop.call_soon_threadsafe(function, *args)

    def run[Result](self, coroutine: Coroutine[Any, Any, Result]) -> Result:
        """Run a coroutine in the loop from another thread and wait for it."""
        if self._loop is None or threading.current_thread() is self._thread:
            coroutine.close()
            raise RuntimeError("not running, or called from the server's own thread")
        return asyncio.run_coroutine_threadsafe(coroutine, self._loop).result()

    def spawn(self, coroutine: Coroutine[Any, Any, object]) -> None:
        """Start a coroutine in the loop from any thread, without waiting for it."""
        if self._loop is None:
            coroutine.close()
            return
        self.call(self._start_task, coroutine)

    def _start_task(self, coroutine: Coroutine[Any, Any, object]) -> None:
        task = asyncio.get_running_loop().create_task(coroutine)
        self._tasks.add(task)
        task.add_done_callback(self._drop_task)

    def _drop_task(self, task: asyncio.Task[Any]) -> None:
        self._tasks.discard(task)
        if not task.cancelled() and (error := task.exception()):
            logger.error("delivery failed", exc_info=error)

    async def pause(self, seconds: float) -> None:
        """Sleep, waking early if the server stops."""
        if self._server is not None and seconds > 0:
            with suppress(TimeoutError):
                await asyncio.wait_for(self._server.stopping.wait(), seconds)

    # Connection faults; these run in the loop

    def abort(self, client: PeerAddress, *, reset: bool = False) -> None:
        """Close a connection without a response, optionally with a TCP reset."""
        transport = self._transport(client)
        if reset:
            raw = transport.get_extra_info("socket")
            raw.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        transport.abort()

    def deafen(self, client: PeerAddress) -> None:
        """Keep a connection open but drop everything sent on it."""
        transport = self._transport(client)
        transport.set_protocol(_BlackHole(transport.get_protocol()))

    def mend(self, client: PeerAddress) -> None:
        """Restore a connection after `deafen`."""
        transport = self._transport(client)
        protocol = transport.get_protocol()
        if isinstance(protocol, _BlackHole):
            transport.set_protocol(protocol.wrapped)

    def _transport(self, client: PeerAddress) -> asyncio.Transport:
        connections = self._server.server_state.connections if self._server else ()
        for connection in connections:
            transport = connection.transport
            if transport.get_extra_info("peername") == client:
                return transport
        raise LookupError(f"no connection from {client}")
