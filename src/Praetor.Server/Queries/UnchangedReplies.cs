using System.Security.Cryptography;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Server.Queries;

/// <summary>
/// Keeps a blocking query waiting while only the index of its reply changes. It is meant for queries that watch much
/// more than they return.
/// </summary>
internal static class UnchangedReplies
{
    /// <summary>Wraps the query of one request.</summary>
    public static StateQuery<TReply> Skip<TReply>(QueryOptions options, StateQuery<TReply> query)
        where TReply : QueryMeta, IWireRecord<TReply>
    {
        // The hash of the reply that the client has. Keeping the reply itself would cost too much memory when thousands
        // of queries wait.
        byte[] known = [];
        return (view, watch, permissions) =>
        {
            if (!query(view, watch, permissions).TryGet(out var reply, out var error))
            {
                return error;
            }

            // A query that does not wait, or whose wait has timed out, returns the real index.
            if (watch is null)
            {
                return reply;
            }

            var withKnownIndex = (TReply)(reply with { Index = options.MinQueryIndex });
            var hash = SHA256.HashData(WireRecords.Encode(withKnownIndex));
            if (reply.Index <= options.MinQueryIndex)
            {
                known = hash;
                return reply;
            }

            return hash.AsSpan().SequenceEqual(known) ? withKnownIndex : reply;
        };
    }
}
