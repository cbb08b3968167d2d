using Microsoft.AspNetCore.Http;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Wire;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Model.Acl;
using Praetor.Model.Json;
using Praetor.Model.Rpc;

namespace Praetor.Http.Acl;

/// <summary>The steps that the ACL endpoints share.</summary>
internal sealed class AclRequests(ApiSettings settings, ApiAgent agent)
{
    /// <summary>Guards a handler whose request body is an object to store.</summary>
    public ApiHandler Guard(ApiHandler handler) => LargeBodies.Guard(agent, handler, AclAccess.Write, AclResource.Acl);

    /// <summary>Decodes the body. If that fails, responds with an error and returns null.</summary>
    /// <param name="exchange">The request.</param>
    /// <param name="failure">The prefix of the error text.</param>
    /// <param name="absent">The value of an empty body; null if that is an error.</param>
    public async ValueTask<T?> BodyAsync<T>(ApiExchange exchange, string failure, T? absent = null)
        where T : class, IJsonRecord<T>
    {
        var body = await exchange.ReadBodyAsync(settings.BodySizeMax);
        if (body.Bytes is null)
        {
            await exchange.RespondTooLargeAsync(body, settings.BodySizeMax);
            return null;
        }

        try
        {
            return body.Bytes is [] && absent is not null ? absent : GoJson.Decode<T>(body.Bytes);
        }
        catch (JsonFormatException bad)
        {
            await exchange.RespondBadRequestAsync($"{failure}: {bad.Message}");
            return null;
        }
    }

    /// <summary>Reads with the options of the request.</summary>
    public ValueTask ReadAsync<TRequest, TReply>(
        ApiExchange exchange,
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        Func<TReply, ValueTask> response
    )
        where TRequest : AclQuery
        where TReply : QueryMeta =>
        Reads.ReadAsync(
            exchange,
            agent,
            method,
            datacenter => request with { Datacenter = datacenter },
            MetaHeaders.Set,
            (_, reply) => response(reply)
        );

    /// <summary>Reads one ACL object, and responds with 404 if it does not exist.</summary>
    public ValueTask ReadOneAsync<TRequest, TReply, T>(
        ApiExchange exchange,
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        string kind,
        Func<TReply, T?> objectOf
    )
        where TRequest : AclQuery
        where TReply : QueryMeta
        where T : class, IJsonRecord<T> =>
        Reads.ReadAsync(
            exchange,
            agent,
            method,
            datacenter => request with { Datacenter = datacenter },
            headers: static (_, _) => { },
            (_, reply) => RespondWithOneAsync(exchange, reply, kind, objectOf(reply))
        );

    /// <summary>Decodes an object from the body, writes it, and responds with the object as it is stored.</summary>
    /// <param name="exchange">The HTTP request.</param>
    /// <param name="method">The RPC method that writes the object.</param>
    /// <param name="typeName">The name of the object's type in the error for an invalid body.</param>
    /// <param name="requestOf">Builds the RPC request.</param>
    /// <param name="conflictOf">Returns the error text if the body contradicts the URL, and null otherwise.</param>
    public async ValueTask WriteAsync<TRequest, T>(
        ApiExchange exchange,
        RpcMethod<TRequest, T> method,
        string typeName,
        Func<T, TRequest> requestOf,
        Func<T, string?>? conflictOf = null
    )
        where TRequest : AclWrite
        where T : class, IJsonRecord<T>
    {
        if (await BodyAsync<T>(exchange, $"{typeName} decoding failed") is not { } body)
        {
            return;
        }

        if (conflictOf?.Invoke(body) is { } conflict)
        {
            await exchange.RespondBadRequestAsync(conflict);
            return;
        }

        var result = await CallAsync(exchange, method, requestOf(body));
        await (
            result.TryGet(out var stored, out var error)
                ? exchange.RespondWithJsonAsync(stored)
                : exchange.RespondWithErrorAsync(error)
        );
    }

    /// <summary>Deletes an ACL object. Responds with <c>true</c>, or with 404 if it does not exist.</summary>
    public async ValueTask DeleteAsync<TRequest, TReply>(
        ApiExchange exchange,
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        string kind
    )
        where TRequest : AclWrite
    {
        var error = (await CallAsync(exchange, method, request)).Error;
        if (error is null)
        {
            await exchange.RespondWithJsonAsync(true);
        }
        else if (error.Code == RpcErrorCode.AclObjectNotFound)
        {
            await exchange.RespondWithErrorAsync(
                StatusCodes.Status404NotFound,
                error with
                {
                    Text = $"Cannot find {kind} to delete",
                }
            );
        }
        else
        {
            await exchange.RespondWithErrorAsync(error);
        }
    }

    private ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        ApiExchange exchange,
        RpcMethod<TRequest, TReply> method,
        TRequest request
    )
        where TRequest : AclWrite =>
        agent.Server.CallAsync(
            method,
            request with
            {
                Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter),
                Token = exchange.Token,
            },
            exchange.Aborted
        );

    private static ValueTask RespondWithOneAsync<T>(ApiExchange exchange, QueryMeta meta, string kind, T? found)
        where T : class, IJsonRecord<T>
    {
        if (found is null)
        {
            MetaHeaders.SetAfterStatus(exchange, meta);
            return exchange.RespondWithErrorAsync(
                StatusCodes.Status404NotFound,
                AclErrors.Missing($"Requested {kind}")
            );
        }

        MetaHeaders.Set(exchange.Headers, meta);
        return exchange.RespondWithJsonAsync(found);
    }
}
