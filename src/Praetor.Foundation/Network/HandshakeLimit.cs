using System.Net;
using Praetor.Foundation.Limits;

namespace Praetor.Foundation.Network;

/// <summary>
/// Bounds the cost of one incoming TLS handshake. OpenSSL and .NET each build a chain from the client's certificates
/// before Praetor can validate them, and an attacker can make that take a second. So a handshake has a size limit, and
/// it holds a slot of the <see cref="FairQueue"/> from the end of each read until the next read. Not thread-safe.
/// </summary>
/// <remarks>SslStream ignores the synchronization context, so a handshake cannot run as a request does.</remarks>
/// <param name="address">The client's address; null on a Unix socket.</param>
public sealed class HandshakeLimit(FairQueue queue, IPAddress? address) : IDisposable
{
    // About fifteen certificates with RSA keys. The costliest chain of this size takes a fifth of a second.
    private const int BytesMax = SizeLimits.Requests.HandshakeBytes;

    private readonly QueueClient _client = queue.GetClient(ClientId.FromAddress(address, ClientLevel.Handshake));
    private int _bytes;
    private long? _admittedAt;

    /// <summary>Whether the handshake has ended. From then on, reads need no slot.</summary>
    public bool IsOver { get; private set; }

    /// <summary>Before a read: releases the slot, and returns how many bytes the read may take.</summary>
    /// <exception cref="IOException">The handshake has reached its size limit.</exception>
    public int Pause()
    {
        ReleaseSlot();
        if (_bytes >= BytesMax)
        {
            Rejections.Count(RejectionReason.SizeLimit);
            throw new IOException($"a TLS handshake of more than {BytesMax} bytes");
        }

        return BytesMax - _bytes;
    }

    /// <summary>After a read: waits for a slot.</summary>
    /// <exception cref="IOException">The handshake has waited too long.</exception>
    public async ValueTask ResumeAsync(CancellationToken deadline)
    {
        if (await _client.AdmitAsync(RequestKind.Brief) is null)
        {
            _admittedAt = _client.Now;
            if (!deadline.IsCancellationRequested)
            {
                return;
            }

            ReleaseSlot();
            Rejections.Count(RejectionReason.QueueTimeout);
        }

        throw new IOException("the TLS handshake timed out while it waited behind other handshakes");
    }

    /// <summary>Counts the bytes that the handshake has consumed.</summary>
    public void Count(int bytes) => _bytes += bytes;

    public void Dispose()
    {
        IsOver = true;
        ReleaseSlot();
    }

    private void ReleaseSlot()
    {
        if (_admittedAt is { } admittedAt)
        {
            _admittedAt = null;
            _client.ReleaseSlot(RequestKind.Brief, admittedAt);
        }
    }
}
