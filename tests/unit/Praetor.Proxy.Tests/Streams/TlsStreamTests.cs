using System.IO.Pipelines;
using System.Net.Security;
using Praetor.Certificates.Connections;
using Praetor.Proxy.Tests.Loopback;
using Praetor.Sockets;
using Xunit;

namespace Praetor.Proxy.Tests.Streams;

/// <summary>Bug: the TLS shutdown ran while another thread was decrypting, which corrupted the native heap.</summary>
public sealed class TlsStreamTests : IDisposable
{
    private readonly PipeEnd _near;
    private readonly SslStream _peer;

    public TlsStreamTests()
    {
        var (there, back) = (new Pipe(), new Pipe());
        _near = new PipeEnd(back.Reader, there.Writer);
        _peer = new SslStream(new PipeEnd(there.Reader, back.Writer));
    }

    [Fact]
    public async Task Shutdown_waits_for_a_read_that_is_running()
    {
        await using var tls = await ConnectAsync(new TlsStream(_near));
        var ending = Task.CompletedTask;
        var wasSentEarly = true;
        _near.BeforeNextRead = () =>
        {
            var writes = _near.Writes;
            ending = tls.EndSendingAsync();
            wasSentEarly = _near.Writes > writes;
        };

        var reading = tls.ReadAsync(new byte[1]).AsTask();

        Assert.False(wasSentEarly);
        await ending.WithinDeadline("the shutdown");
        await AssertHalfClosedAsync(reading);
    }

    [Fact]
    public async Task Shutdown_does_not_wait_for_a_read_that_waits_for_bytes()
    {
        await using var tls = await ConnectAsync(new TlsStream(_near));
        var reading = tls.ReadAsync(new byte[1]).AsTask();

        await tls.EndSendingAsync().WithinDeadline("the shutdown");

        await AssertHalfClosedAsync(reading);
    }

    [Fact]
    public async Task Shutdown_follows_a_write_that_is_in_progress()
    {
        const int Length = 1 << 20;
        await using var tls = await ConnectAsync(new TlsStream(_near));
        var sending = Task.WhenAll(tls.WriteAsync(new byte[Length]).AsTask(), tls.EndSendingAsync());

        using var received = new MemoryStream();
        await _peer.CopyToAsync(received).WithinDeadline("the end of the stream");

        await sending;
        Assert.Equal(Length, received.Length);
    }

    [Fact]
    public async Task Stream_of_another_library_is_shut_down_only_between_reads()
    {
        await using var tls = await ConnectAsync(new SslStream(_near));
        var reading = tls.ReadAsync(new byte[1]).AsTask();

        await Assert.ThrowsAsync<InvalidOperationException>(() => TlsStream.EndSendingUnsharedAsync(tls));

        await _peer.WriteAsync(new byte[1]);
        await reading.WithinDeadline("a byte");
        await TlsStream.EndSendingUnsharedAsync(tls);
        await AssertHalfClosedAsync(tls.ReadAsync(new byte[1]).AsTask());
    }

    public void Dispose()
    {
        _peer.Dispose();
        _near.Dispose();
    }

    private async Task<T> ConnectAsync<T>(T tls)
        where T : SslStream
    {
        var server = new TlsServer { Certificate = TestCertificates.For("a.example"), ClientTrust = null };
        await Task.WhenAll(
                tls.AuthenticateAsClientAsync(TestClient.TlsWith(certificate: null)),
                _peer.AuthenticateAsServerAsync(server.Options(static _ => { }))
            )
            .WithinDeadline("the handshake");
        return tls;
    }

    private async Task AssertHalfClosedAsync(Task<int> reading)
    {
        Assert.Equal(0, await _peer.ReadAsync(new byte[1]).AsTask().WithinDeadline("the alert"));
        await _peer.WriteAsync(new byte[1]);
        Assert.Equal(1, await reading.WithinDeadline("a byte after the shutdown"));
    }

    private sealed class PipeEnd(PipeReader input, PipeWriter output) : AsyncStream
    {
        public Action? BeforeNextRead { get; set; }

        public int Writes { get; private set; }

        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            BeforeNextRead?.Invoke();
            BeforeNextRead = null;
            return input.AsStream().ReadAsync(buffer, cancellationToken);
        }

        public override async ValueTask WriteAsync(
            ReadOnlyMemory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            Writes++;
            await output.WriteAsync(buffer, cancellationToken);
        }
    }
}
