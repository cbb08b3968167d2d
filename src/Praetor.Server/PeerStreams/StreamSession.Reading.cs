using System.Globalization;
using Praetor.Foundation.Logging;
using Praetor.Foundation.Text;
using Praetor.Model.Operations;
using Praetor.Model.PeerStreams;
using Praetor.Model.Protos;
using Praetor.Model.Rpc;
using Praetor.Model.Subscriptions;

namespace Praetor.Server.PeerStreams;

// Handles the peer's messages. The error texts are Consul's.
internal sealed partial class StreamSession
{
    // Limits the nonce and the URL, which each queued reply repeats. Consul's nonces have 8 characters, and its URLs at
    // most 76.
    private const int EchoLengthMax = 128;

    // The rate limit cost of a new stream, which makes this server read all exported data.
    private const int OpeningCost = 5000;

    // A smaller gain of room does not restart the stream, because the room of a full state varies with every write.
    private const int RoomGainMin = 64 * 1024;

    private readonly HashSet<string> _subscribed = new(StringComparer.Ordinal);

    // Rejected roots are retried at each heartbeat, because the peering that owns their trust domain may just be late
    // with a rotation.
    private PeerResponse? _rejectedRoots;

    // The room in the state when its quota last rejected a resource.
    private long? _roomAtRejection;

    private RateLimitedLog Rejections => field ??= new(_parts.Time, TimeSpan.FromMinutes(1), burst: 10);

    private async Task ReadAsync(CancellationToken cancellationToken)
    {
        await _importer.PaceAsync(WasConnected ? OpeningCost : 0, cancellationToken);
        while (await _stream.ReadAsync(cancellationToken) is var message)
        {
            if (message is PeerStreamEnd end)
            {
                // Check the state first. A peer that learns of a deletion may close the stream before this session has
                // noticed the change to the peering.
                End(OutcomeInState(null) ?? StreamOutcome.FromPeer(end.Status));
                return;
            }

            await _importer.PaceAsync(1 + (message.Length / 1024), cancellationToken);
            if (!IsOver && await HandleAsync(message, cancellationToken) is { } outcome)
            {
                End(outcome);
            }
        }
    }

    /// <returns>Null unless the message ends the session.</returns>
    private async ValueTask<StreamOutcome?> HandleAsync(PeerMessage message, CancellationToken cancellationToken)
    {
        if (!WasConnected)
        {
            NoteConnected();
        }

        switch (message)
        {
            case PeerRequest request:
                return _subscribed.Contains(request.Url) ? NoteResponse(request) : Subscribe(request);
            case PeerResponse { Nonce.Length: > EchoLengthMax } or PeerResponse { Url.Length: > EchoLengthMax }:
                return StreamOutcome.Create(
                    CallCode.InvalidArgument,
                    "the nonce or the type of a response is too long"
                );
            case PeerResponse response:
                return await RespondAsync(response, cancellationToken);
            case PeerHeartbeat:
                Volatile.Write(ref _lastHeartbeat, _parts.Time.GetTimestamp());
                Note(static (status, now) => status with { LastHeartbeat = now, LastReceive = now });
                await RetryRootsAsync(cancellationToken);

                // A peer resends a rejected resource only on a new stream.
                return _parts.Proposals.RoomBytes > _roomAtRejection + RoomGainMin
                    ? StreamOutcome.Create(CallCode.Unavailable, "the state has room again for the rejected imports")
                    : null;
            case PeerTerminated when OutcomeInState(null) is null:
                var ending = new PeeringTerminateByIDRequest { Id = _peering.Id };
                return await _parts.WriteAsync(MessageType.PeeringTerminateByID, ending) is { } failed
                    ? StreamOutcome.Create(CallCode.Unavailable, failed.Text)
                    : StreamOutcome.Terminated;
            default:
                return null;
        }
    }

    private StreamOutcome? Subscribe(PeerRequest request)
    {
        if (ValidateSubscription(request) is { } fault)
        {
            return StreamOutcome.Create(CallCode.InvalidArgument, fault);
        }

        _subscribed.Add(request.Url);
        // An acceptor has no use for the addresses of the dialer's servers.
        if (!_peering.IsDialer || request.Url != ResourceUrls.Addresses)
        {
            Post(new(null, feed => feed.Subscribe(request.Url)));
        }

        return null;
    }

    private string? ValidateSubscription(PeerRequest request)
    {
        const string Initial = "initial subscription requests for a resource type must";
        if (!ResourceUrls.IsKnown(request.Url))
        {
            return $"subscription request to unknown resource URL: {StreamOutcome.Printable(request.Url)}";
        }

        if (_peering.IsDialer && request.PeerId.Length > 0 && request.PeerId != _peering.PeerId)
        {
            return $"{Initial} have consistent PeerID values: got={Quoted(request.PeerId)} expected={Quoted(_peering.PeerId)}";
        }

        if (request.Nonce.Length > 0)
        {
            return $"{Initial} not contain a nonce";
        }

        if (request.Error is not null)
        {
            return "initial subscription request for a resource type must not contain an error";
        }

        return null;
    }

    private StreamOutcome? NoteResponse(PeerRequest reply)
    {
        Note(
            (status, now) =>
                status with
                {
                    RejectedByPeerSince = reply.Error is null ? null : status.RejectedByPeerSince ?? now,
                }
        );
        if (reply.Error is { } error && Rejections.IsDue(out _))
        {
            _parts.Logger.LogRejectedByPeer(_peering.Name, StreamOutcome.Printable(error.Text));
        }

        return null;
    }

    private async ValueTask<StreamOutcome?> RespondAsync(PeerResponse response, CancellationToken cancellationToken)
    {
        var rejection = Validate(response) is { } fault ? new CallStatus(CallCode.InvalidArgument, fault) : null;
        if (rejection is null && await _importer.ImportAsync(response, cancellationToken) is { } error)
        {
            if (error.Kind == RpcErrorKind.LeaderUnavailable)
            {
                // Close the stream. A peer resends nothing after a NACK, but resends everything on a new stream.
                return OutcomeInState(null) ?? StreamOutcome.Create(CallCode.Unavailable, error.Text);
            }

            if (error.Code == RpcErrorCode.QuotaExceeded)
            {
                _roomAtRejection = _parts.Proposals.RoomBytes;
            }

            var text = $"upsert error, ResourceURL: {Quoted(response.Url)}, ResourceID: {Quoted(response.Id)}: ";
            rejection = new(CallCode.Internal, StreamOutcome.Printable(text + error.Text));
        }

        if (response.Resource is RootsResource)
        {
            _rejectedRoots = rejection?.Code == CallCode.Internal ? response : null;
        }

        NoteReceived(response, rejection);
        Post(new(new PeerRequest(response.Url) { Nonce = response.Nonce, Error = rejection }, null));
        return null;
    }

    private async ValueTask RetryRootsAsync(CancellationToken cancellationToken)
    {
        if (_rejectedRoots is { } roots && await _importer.ImportAsync(roots, cancellationToken) is null)
        {
            _rejectedRoots = null;
            NoteReceived(roots, rejection: null);
        }
    }

    private static string? Validate(PeerResponse response)
    {
        if (!ResourceUrls.IsKnown(response.Url))
        {
            return $"received response for unknown resource type {Quoted(response.Url)}";
        }

        if (response.Nonce.Length == 0)
        {
            return StreamOutcome.Printable($"received response without a nonce for: {response.Url}:{response.Id}");
        }

        if (response.Operation == 0)
        {
            return "unsupported operation: \"OPERATION_UNSPECIFIED\"";
        }

        if (response.Operation != PeerResponse.Upsert)
        {
            return string.Create(CultureInfo.InvariantCulture, $"unsupported operation: {response.Operation}");
        }

        if (response.Resource is null)
        {
            return "received upsert response with no content";
        }

        return null;
    }

    private void NoteReceived(PeerResponse response, CallStatus? rejection)
    {
        var names = rejection is null ? (response.Resource as NamesResource)?.Names : null;
        var id = StreamOutcome.Printable(response.Id);
        Note(
            (status, now) =>
                (names is null ? status : status.Listed(names)).RecordResponse(
                    response.Url,
                    id,
                    rejection?.Text,
                    now
                ) with
                {
                    LastReceive = now,
                }
        );
        if (rejection is not null && Rejections.IsDue(out _))
        {
            _parts.Logger.LogRejected(_peering.Name, rejection.Text);
        }
    }

    private static string Quoted(string text) => GoQuote.Quote(StreamOutcome.Printable(text));
}
