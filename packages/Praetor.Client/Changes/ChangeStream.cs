using System.Runtime.CompilerServices;
using System.Text;

namespace Praetor.Client;

/// <summary>One enumeration of a change stream, across connections. See docs/reference/change-stream.md.</summary>
internal sealed class ChangeStream<T>(
    ApiTransport transport,
    ApiRequest request,
    Func<ChangeEvent, ChangeSet<T>> convert
)
{
    // Three missed heartbeats.
    private readonly TimeSpan _silenceMax = TimeSpan.FromSeconds(16);

    // A busy stream must not read the token's file for each event.
    private readonly TimeSpan _tokenCheckInterval = TimeSpan.FromSeconds(1);
    private readonly Func<PraetorException, bool>? _shouldRetry = (
        request.Options as StreamChangesOptions
    )?.ShouldRetry;
    private string? _cursor = (request.Options as StreamChangesOptions)?.Cursor;

    // A state that is still arriving. Until it is complete, the cursor stays that of the consumer's copy.
    private Dictionary<string, T>? _state;

    // The agent of the open connection, or null while the stream connects.
    private int? _agent;
    private long _tokenCheckedAt;
    private int _failures;
    private bool _hasSucceeded;
    private bool _hasConnected;

    public static async IAsyncEnumerable<ChangeSet<T>> FollowAsync(
        ApiTransport transport,
        ApiRequest request,
        Func<ChangeEvent, ChangeSet<T>> convert,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var stream = new ChangeStream<T>(transport, request, convert);
        using var reservation = new ConnectionReservation();
        transport.Reserve(reservation);
        while (true)
        {
            var items = stream.ReadConnectionAsync(cancellationToken).GetAsyncEnumerator(cancellationToken);
            await using (items.ConfigureAwait(false))
            {
                while (await stream.TryAdvanceAsync(items).ConfigureAwait(false))
                {
                    yield return items.Current;
                }
            }

            await Backoff.WaitAsync(++stream._failures, transport.Time, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>Returns false if the stream must connect again.</summary>
    private async Task<bool> TryAdvanceAsync(IAsyncEnumerator<ChangeSet<T>> items)
    {
        try
        {
            return await items.MoveNextAsync().ConfigureAwait(false);
        }
        catch (PraetorDeniedException) when (_agent is not null)
        {
            // The stream has outlived its token. The next request has the current token, or is denied too.
            return false;
        }
        catch (PraetorDeniedException) when (_hasConnected && _shouldRetry is null && request.Options?.Token is null)
        {
            // The token was valid before, so it has probably been deleted before its replacement has arrived.
            // The transport has logged a warning. A token in the call's options cannot be replaced.
            return false;
        }
        catch (PraetorException failure) when (failure.ErrorCode != PraetorErrorCode.UnknownMethod)
        {
            if (_agent is { } agent && request.Options?.Datacenter is null)
            {
                transport.Leave(agent);
            }

            // An event that is too long or damaged would arrive again, so the stream asks for the whole state.
            _cursor = _agent is not null && failure.ErrorCode == PraetorErrorCode.Unknown ? null : _cursor;
            if (!(_shouldRetry?.Invoke(failure) ?? Backoff.ShouldRetry(failure, _failures, _hasSucceeded)))
            {
                throw;
            }

            return false;
        }
    }

    private async IAsyncEnumerable<ChangeSet<T>> ReadConnectionAsync(
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        _agent = null;
        _state = null;

        // If the token changes before the request reads it again, the stream only reconnects once too often.
        var token = await GetTokenAsync(cancellationToken).ConfigureAwait(false);
        var response = await ApiStreams
            .OpenAsync(transport, request.With("cursor", _cursor), cancellationToken)
            .ConfigureAwait(false);
        using var body = response.Value;
        _agent = response.Agent;
        _hasConnected = true;
        _tokenCheckedAt = transport.Time.GetTimestamp();
        await foreach (
            var text in ApiStreams.SplitAsync(body, MeasureEvent, _silenceMax, cancellationToken).ConfigureAwait(false)
        )
        {
            // This comes before the event, which may show that the old token has lost its permissions.
            if (await HasTokenChangedAsync(token, cancellationToken).ConfigureAwait(false))
            {
                yield break;
            }

            if (Apply(text.Span) is { } changes)
            {
                yield return changes;
            }
        }
    }

    private async ValueTask<string?> GetTokenAsync(CancellationToken cancellationToken) =>
        request.Options?.Token ?? await transport.GetTokenAsync(cancellationToken).ConfigureAwait(false);

    private async ValueTask<bool> HasTokenChangedAsync(string? token, CancellationToken cancellationToken)
    {
        // A state that has begun is completed, so that the stream makes progress even if each token is different.
        if (_state is not null || transport.Time.GetElapsedTime(_tokenCheckedAt) < _tokenCheckInterval)
        {
            return false;
        }

        try
        {
            return await GetTokenAsync(cancellationToken).ConfigureAwait(false) != token;
        }
        catch (PraetorException)
        {
            // The connection still works with its token. If it ends, the next request reports this failure.
            return false;
        }
        finally
        {
            _tokenCheckedAt = transport.Time.GetTimestamp();
        }
    }

    private static int MeasureEvent(ReadOnlyMemory<byte> bytes) =>
        bytes.Span.IndexOf("\n\n"u8) is >= 0 and var end ? end + 2 : 0;

    private ChangeSet<T>? Apply(ReadOnlySpan<byte> text)
    {
        var name = Encoding.UTF8.GetString(FindField(text, "event: "u8));
        if (name is not ("reset" or "state" or "synced" or "change" or "heartbeat" or "error"))
        {
            return null;
        }

        var data = ApiJson.Decode<ChangeEvent>(FindField(text, "data: "u8));
        var cursor = Encoding.UTF8.GetString(FindField(text, "id: "u8));
        switch (name)
        {
            case "error":
                throw ApiErrors.Create(null, data.Code, data.Message ?? "");
            case "reset":
                _state = [];
                return null;
            case "state" when _state is not null:
                convert(data).ApplyTo(_state);
                return null;
            case "synced" when _state is { } state:
                _state = null;
                return Accept(new() { IsReset = true, Changed = state }, data, cursor);
            case "change" when _state is null:
                return Accept(convert(data), data, cursor);
            case "heartbeat"
                when ApiResponse.IsOutdated(
                    data.KnownLeader,
                    TimeSpan.FromMilliseconds(Math.Min(data.LastContact, uint.MaxValue))
                ):
                throw new PraetorNoLeaderException("The server of the change stream has no contact with a leader.")
                {
                    ErrorCode = PraetorErrorCode.NoLeader,
                };
            case "heartbeat":
                _cursor = _state is null ? cursor : _cursor;
                _failures = 0;
                return null;
            default:
                throw ApiJson.CreateUnreadableError($"The event {name} is out of order.");
        }
    }

    private ChangeSet<T> Accept(ChangeSet<T> changes, ChangeEvent data, string cursor)
    {
        changes.Index = data.Index;
        changes.Cursor = _cursor = cursor;
        _failures = 0;
        _hasSucceeded = true;
        return changes;
    }

    private static ReadOnlySpan<byte> FindField(ReadOnlySpan<byte> text, ReadOnlySpan<byte> start)
    {
        while (text.IndexOf((byte)'\n') is >= 0 and var end)
        {
            if (text.StartsWith(start))
            {
                return text[start.Length..end];
            }

            text = text[(end + 1)..];
        }

        return [];
    }
}
