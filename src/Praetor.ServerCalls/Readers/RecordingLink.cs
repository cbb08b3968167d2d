using System.Net;
using Praetor.Model.Catalog;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;

namespace Praetor.ServerCalls.Readers;

/// <summary>Records the calls of one client that read keys or the instances of a service, when they begin.</summary>
/// <param name="via">See <see cref="Model.Diagnosis.ReaderEntry.Via"/>.</param>
public sealed class RecordingLink(IServerLink inner, RecentReads reads, string via, IPAddress? client) : IServerLink
{
    public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        if (request is KeyRequest keys)
        {
            var subject = method == (object)KvMethods.List ? ReadSubject.Prefix : ReadSubject.Key;
            reads.Add(new(subject, keys.Key, via, client), keys.MinQueryIndex > 0);
        }
        else if (
            request is ServiceSpecificRequest service
            && (method == (object)HealthMethods.ServiceNodes || method == (object)CatalogMethods.ServiceNodes)
        )
        {
            reads.Add(new(ReadSubject.Service, service.ServiceName, via, client), service.MinQueryIndex > 0);
        }

        return inner.CallAsync(method, request, cancellationToken);
    }
}
