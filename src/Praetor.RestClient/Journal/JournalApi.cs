using System.Globalization;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Text;
using Praetor.Model.Journal;
using Praetor.RestClient.Requests;

namespace Praetor.RestClient.Journal;

/// <summary>Reads the servers' change history from <c>/v1/praetor/journal</c>.</summary>
public sealed class JournalApi
{
    private readonly ApiTransport _transport;

    internal JournalApi(ApiTransport transport) => _transport = transport;

    public async Task<JournalPage> ListAsync(
        JournalRequest selection,
        ReadOptions options,
        CancellationToken cancellationToken
    ) => (await ReadAsync(selection, options, cancellationToken)).Value;

    /// <summary>Also returns the index of the last log entry that the responding server has applied.</summary>
    public async Task<ReadResult<JournalPage>> ReadAsync(
        JournalRequest selection,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var request = ApiRequest
            .Get("/v1/praetor/journal", options)
            .WithAny("kind", string.Join(',', selection.Kinds ?? []))
            .WithAny("name", selection.Name.ToString())
            .WithAny("prefix", selection.Prefix.ToString())
            .WithAny("node", selection.Node)
            .WithAny("service", selection.Service)
            .WithAny("before", selection.Before)
            .WithIf(selection.Since != GoDuration.Zero, "since", selection.Since.ToString())
            .WithIf(selection.Limit > 0, "limit", selection.Limit.ToString(CultureInfo.InvariantCulture))
            .WithIf(selection.Failing, "failing")
            .WithIf(selection.Values, "values");
        return (await _transport.SendAsync(request, cancellationToken)).Record<JournalPage>();
    }

    /// <summary>Removes the past values of a key, or of all keys with a prefix, from the journal.</summary>
    public async Task PurgeAsync(ByteString key, bool recurse, CancellationToken cancellationToken)
    {
        var request = new ApiRequest(HttpMethod.Delete, "/v1/praetor/journal/kv/" + GoUrl.Path(key.Span));
        (await _transport.SendAsync(request.WithIf(recurse, "recurse"), cancellationToken)).RequireOk();
    }
}
