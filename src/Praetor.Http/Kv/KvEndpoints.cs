using Microsoft.AspNetCore.Http;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;

namespace Praetor.Http.Kv;

/// <summary>The key/value store: <c>/v1/kv/</c>. The key is the rest of the path, byte for byte.</summary>
internal sealed class KvEndpoints(ApiSettings settings, ApiAgent agent)
{
    public IEnumerable<Route> Routes =>
        [
            new(
                "GET PUT DELETE /v1/kv/",
                Scope.Namespace,
                $"{Common.Blocking} recurse keys separator raw flags cas acquire release ttl expires-at",
                HandleAsync
            )
            {
                Admission = Admission.Kv,
            },
        ];

    /// <summary>As in Consul, conflicting read options also fail a write.</summary>
    private ValueTask HandleAsync(ApiExchange exchange) =>
        !ReadOptions.TryRead(exchange, agent.Datacenter, out var options, out var rejection)
            ? exchange.RespondBadRequestAsync(rejection)
            : exchange.Method switch
            {
                "GET" => ReadAsync(exchange, options),
                "PUT" => PutAsync(exchange),
                _ => DeleteAsync(exchange),
            };

    private ValueTask ReadAsync(ApiExchange exchange, ReadOptions options)
    {
        if (exchange.Query.Has("keys"))
        {
            return ListKeysAsync(exchange, options);
        }

        if (exchange.Query.Has("recurse"))
        {
            return ListAsync(exchange, options);
        }

        return exchange.PathRest.IsEmpty
            ? exchange.RespondBadRequestAsync("Missing key name")
            : GetAsync(exchange, options);
    }

    private async ValueTask GetAsync(ApiExchange exchange, ReadOptions options)
    {
        var request = options.ApplyTo(new KeyRequest { Datacenter = options.Datacenter, Key = exchange.PathRest });
        var result = await agent.Server.CallAsync(KvMethods.Get, request, exchange.Aborted);
        if (!result.TryGet(out var reply, out var error))
        {
            await exchange.RespondWithErrorAsync(error);
            return;
        }

        MetaHeaders.Set(exchange.Headers, reply);
        exchange.Client?.LockedKeys.Observe(request.Key, isList: false, reply.Entries);
        if (reply.Entries is not [var entry, ..])
        {
            await exchange.RespondAsync(StatusCodes.Status404NotFound);
        }
        else if (exchange.Query.Has("raw"))
        {
            await RespondWithRawAsync(exchange, entry);
        }
        else
        {
            await EntryJson.RespondAsync(exchange, reply.Entries);
        }
    }

    private async ValueTask ListAsync(ApiExchange exchange, ReadOptions options)
    {
        var request = options.ApplyTo(new KeyRequest { Datacenter = options.Datacenter, Key = exchange.PathRest });
        var result = await agent.Server.CallAsync(KvMethods.List, request, exchange.Aborted);
        exchange.Keep(KvMethods.List, result);
        if (!result.TryGet(out var reply, out var error))
        {
            await exchange.RespondWithErrorAsync(error);
            return;
        }

        MetaHeaders.Set(exchange.Headers, reply);
        exchange.Client?.LockedKeys.Observe(request.Key, isList: true, reply.Entries);
        if (reply.Entries is not { Count: > 0 })
        {
            await exchange.RespondAsync(StatusCodes.Status404NotFound);
            return;
        }

        await EntryJson.RespondAsync(exchange, reply.Entries);
    }

    private async ValueTask ListKeysAsync(ApiExchange exchange, ReadOptions options)
    {
        var query = exchange.Query;
        var request = options.ApplyTo(
            new KeyListRequest
            {
                Datacenter = options.Datacenter,
                Prefix = exchange.PathRest,
                // Consul accepts its own old misspelling too.
                Separator = query.Get("seperator") is { Length: > 0 } misspelt ? misspelt : query.Get("separator"),
            }
        );
        var result = await agent.Server.CallAsync(KvMethods.ListKeys, request, exchange.Aborted);
        exchange.Keep(KvMethods.ListKeys, result);
        if (!result.TryGet(out var reply, out var error))
        {
            await exchange.RespondWithErrorAsync(error);
            return;
        }

        MetaHeaders.Set(exchange.Headers, reply);
        if (reply.Keys is not { Count: > 0 } && !exchange.PathRest.IsEmpty)
        {
            await exchange.RespondAsync(StatusCodes.Status404NotFound);
            return;
        }

        await exchange.RespondWithJsonListAsync(reply.Keys, static (json, key) => json.WriteStringValue(key.Span));
    }

    private async ValueTask PutAsync(ApiExchange exchange)
    {
        if (exchange.PathRest.IsEmpty)
        {
            await exchange.RespondBadRequestAsync("Missing key name");
            return;
        }

        if (ValidateParameters(exchange.Query, "acquire", "cas", "release") is { } conflict)
        {
            await exchange.RespondBadRequestAsync(conflict);
            return;
        }

        if (!TryReadWrite(exchange.Query, out var op, out var entry, out var rejection))
        {
            await exchange.RespondWithErrorAsync(RpcError.Invalid(rejection));
            return;
        }

        if (ReadExpiry(exchange.Query, op, ref entry, out var ttl) is { } fault)
        {
            await exchange.RespondBadRequestAsync(fault);
            return;
        }

        if (await LargeBodies.AuthorizeWriteAsync(exchange, agent, AclResource.Key, exchange.PathRest) is { } denial)
        {
            await exchange.RespondWithErrorAsync(denial);
            return;
        }

        var body = await exchange.ReadOpaqueBodyAsync(settings.KvValueSizeMax);
        if (body.Bytes is null)
        {
            await exchange.RespondWithTextAsync(
                StatusCodes.Status413PayloadTooLarge,
                BodyLimit.Rejection(body, settings.KvValueSizeMax, "kv_max_value_size")
            );
            return;
        }

        var value = body.Bytes.Length > 0 ? body.Bytes : null;
        await RespondAsync(
            exchange,
            op,
            await CallAsync(exchange, op, entry with { Key = exchange.PathRest, Value = value }, ttl)
        );
    }

    private ValueTask DeleteAsync(ApiExchange exchange)
    {
        var query = exchange.Query;
        if (ValidateParameters(query, "cas", "recurse") is { } conflict)
        {
            return exchange.RespondBadRequestAsync(conflict);
        }

        var entry = new DirEntry { Key = exchange.PathRest };
        if (query.IsOn("recurse"))
        {
            return DeleteAsync(exchange, KvOp.DeleteTree, entry);
        }

        if (entry.Key.IsEmpty)
        {
            return exchange.RespondBadRequestAsync("Missing key name");
        }

        if (!query.Has("cas"))
        {
            return DeleteAsync(exchange, KvOp.Delete, entry);
        }

        return TryReadNumber(query.Get("cas"), out var index, out var rejection)
            ? DeleteAsync(exchange, KvOp.DeleteCas, entry with { ModifyIndex = index })
            : exchange.RespondWithErrorAsync(RpcError.Invalid(rejection));
    }

    private async ValueTask DeleteAsync(ApiExchange exchange, string op, DirEntry entry) =>
        await RespondAsync(exchange, op, await CallAsync(exchange, op, entry, ttl: ""));

    private ValueTask<RpcResult<bool>> CallAsync(ApiExchange exchange, string op, DirEntry entry, string ttl)
    {
        var request = new KvsRequest
        {
            Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter),
            Token = exchange.Token,
            Op = op,
            Entry = entry,
            Ttl = ttl,
        };
        return agent.Server.CallAsync(KvMethods.Apply, request, exchange.Aborted);
    }

    // A plain write or deletion can't fail for a condition.
    private static ValueTask RespondAsync(ApiExchange exchange, string op, RpcResult<bool> result) =>
        result.TryGet(out var held, out var error)
            ? exchange.RespondWithJsonAsync(held || op is KvOp.Set or KvOp.Delete or KvOp.DeleteTree)
            : exchange.RespondWithErrorAsync(error);

    private static bool TryReadWrite(QueryParameters query, out string op, out DirEntry entry, out string rejection)
    {
        op = KvOp.Set;
        entry = DirEntry.Empty;
        rejection = "";
        if (query.Has("flags"))
        {
            if (!TryReadNumber(query.Get("flags"), out var flags, out rejection))
            {
                return false;
            }

            entry = entry with { Flags = flags };
        }

        if (query.Has("cas"))
        {
            op = KvOp.Cas;
            if (!TryReadNumber(query.Get("cas"), out var index, out rejection))
            {
                return false;
            }

            entry = entry with { ModifyIndex = index };
        }

        if (query.Has("acquire"))
        {
            op = KvOp.Lock;
            entry = entry with { Session = query.Get("acquire") };
        }

        if (query.Has("release"))
        {
            op = KvOp.Unlock;
            entry = entry with { Session = query.Get("release") };
        }

        return true;
    }

    /// <returns>The error text if the parameters are invalid, or null.</returns>
    private static string? ReadExpiry(QueryParameters query, string op, ref DirEntry entry, out string ttl)
    {
        ttl = query.Get("ttl");
        if (ttl.Length == 0 && query.Has("ttl"))
        {
            return KvTtl.DescribeInvalid(ttl);
        }

        if (query.Has("expires-at"))
        {
            if (!GoTime.TryParse(query.Get("expires-at"), out var deadline))
            {
                return "Invalid expiry time: use the format of RFC 3339, such as 2030-01-31T12:00:00Z";
            }

            entry = entry with { ExpiresAt = deadline };
        }

        return KvTtl.Validate(op, entry, ttl);
    }

    /// <summary>The error text if the request has more than one of the parameters; else null.</summary>
    private static string? ValidateParameters(QueryParameters query, params ReadOnlySpan<string> exclusive)
    {
        var named = new List<string>();
        foreach (var name in exclusive)
        {
            if (query.Has(name))
            {
                named.Add($"{name}={query.Get(name)}");
            }
        }

        return named.Count > 1 ? "Conflicting flags: " + string.Join('&', named) : null;
    }

    private static bool TryReadNumber(string text, out ulong number, out string rejection)
    {
        var fault = GoNumber.ParseUnsigned(text, radix: 10, out number);
        rejection = fault == GoNumberFault.None ? "" : GoNumber.Describe("ParseUint", text, fault);
        return fault == GoNumberFault.None;
    }

    private static ValueTask RespondWithRawAsync(ApiExchange exchange, DirEntry entry)
    {
        // A browser must not run a stored page with the privileges of this origin.
        exchange.Headers.XContentTypeOptions = "nosniff";
        exchange.Headers.ContentSecurityPolicy = "sandbox";
        return exchange.RespondWithBytesAsync(StatusCodes.Status200OK, entry.Value, "text/plain; charset=utf-8");
    }
}
