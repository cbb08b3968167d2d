using System.Text.Json;
using Microsoft.AspNetCore.Http;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Hcl;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Http.ConfigEntries;

/// <summary>Config entries: <c>/v1/config</c>.</summary>
internal sealed class ConfigEntryEndpoints(ApiSettings settings, ApiAgent agent)
{
    // Three bytes (`{}` and a comma) decode to a record of kilobytes. This many records take a millisecond, so they are
    // decoded without a permission check.
    private const int RecordsWithoutPermissionsMax = 100;

    // The config entry is already written, so its response must not wait for an election.
    private static readonly TimeSpan ProxiesWaitMax = TimeSpan.FromSeconds(2);

    private static readonly AclResource[] Written = [AclResource.Service, AclResource.Intention, AclResource.Mesh];

    public IEnumerable<Route> Routes =>
        [
            new(
                "PUT /v1/config",
                Scope.DefaultNamespace,
                "dc cas",
                LargeBodies.Guard(agent, ApplyAsync, AclAccess.Write, Written)
            ),
            new(
                "GET DELETE /v1/config/",
                Scope.Namespace,
                $"{Common.Blocking} filter cas",
                exchange => HttpMethods.IsGet(exchange.Method) ? ReadAsync(exchange) : DeleteAsync(exchange)
            )
            {
                ScopeByMethod = new() { ["DELETE"] = Scope.DefaultNamespace },
                // A slash before the name is a client's mistake in joining the path.
                IsExactName = static rest => rest.Split('/', 2) is [not ("" or "." or ".."), [not '/', ..]],
            },
        ];

    private ValueTask ReadAsync(ApiExchange exchange)
    {
        var (kind, name) = KindAndName(exchange);
        return name is not null ? GetAsync(exchange, kind, name)
            : kind.Length > 0 ? ListAsync(exchange, kind)
            : ListAllAsync(exchange);
    }

    private ValueTask GetAsync(ApiExchange exchange, string kind, string name) =>
        Reads.ReadAsync(
            exchange,
            agent,
            ConfigEntryMethods.Get,
            datacenter => new ConfigEntryQuery
            {
                Datacenter = datacenter,
                Kind = kind,
                Name = name,
            },
            MetaHeaders.Set,
            (it, reply) =>
                reply.Entry is { } entry
                    ? it.RespondWithJsonAsync(entry, Write)
                    : it.RespondWithTextAsync(
                        StatusCodes.Status404NotFound,
                        $"Config entry not found for {GoQuote.Quote(kind)} / {GoQuote.Quote(name)}"
                    ),
            marksErrors: false
        );

    private ValueTask ListAsync(ApiExchange exchange, string kind) =>
        Reads.ReadAsync(
            exchange,
            agent,
            ConfigEntryMethods.List,
            datacenter => new ConfigEntryQuery { Datacenter = datacenter, Kind = kind },
            MetaHeaders.Set,
            static (it, reply) => it.RespondWithJsonListAsync(reply.Entries, Write),
            marksErrors: false
        );

    private ValueTask ListAllAsync(ApiExchange exchange) =>
        Reads.ReadAsync(
            exchange,
            agent,
            ConfigEntryMethods.ListAll,
            static datacenter => new ConfigEntryListAllRequest
            {
                Datacenter = datacenter,
                Kinds = ConfigEntryKinds.All,
            },
            MetaHeaders.Set,
            static (it, reply) => it.RespondWithJsonListAsync(reply.Entries, Write),
            marksErrors: false
        );

    private async ValueTask ApplyAsync(ApiExchange exchange)
    {
        if (await TreeBody.ReadAsync(exchange, settings) is not { } body)
        {
            return;
        }

        if (!ConfigEntryText.TryReadKind(body, out var kind, out var fault))
        {
            await TreeBody.RejectAsync(exchange, fault);
            return;
        }

        var records = RecordsIn(body);
        if (
            records > RecordsWithoutPermissionsMax
            && await LargeBodies.AuthorizeAnyAsync(exchange, agent, AclAccess.Write, Written) is { } denial
        )
        {
            await exchange.RespondWithErrorAsync(denial);
            return;
        }

        if (records > SizeLimits.ConfigEntries.Objects)
        {
            await TreeBody.RejectAsync(
                exchange,
                SizeLimits.Reject($"the entry has more than {SizeLimits.ConfigEntries.Objects} objects")
            );
            return;
        }

        // Only an object has a kind.
        if (!ConfigEntryText.TryRead(ConfigEntryKinds.Get(kind), (ObjectNode)body, out var entry, out fault))
        {
            await TreeBody.RejectAsync(exchange, fault);
            return;
        }

        if (!TryReadCondition(exchange.Query, out var index, out var rejection))
        {
            await exchange.RespondWithErrorAsync(RpcError.Invalid(rejection));
            return;
        }

        var result = await agent.Server.CallAsync(
            ConfigEntryMethods.Apply,
            new ConfigEntryRequest(
                entry.WithIndexes(0, index ?? 0),
                index is null ? ConfigEntryOp.Upsert : ConfigEntryOp.UpsertCas,
                // Writes go to the primary datacenter regardless of the requested one. Exports are not replicated, so
                // the client must actually target the primary.
                kind == ConfigEntryKinds.ExportedServices
                    ? ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter)
                    : "",
                exchange.Token
            ),
            exchange.Aborted
        );
        if (!result.TryGet(out var held, out var error))
        {
            await exchange.RespondWithErrorAsync(error);
            return;
        }

        if (held && await FindWarningAsync(exchange, entry) is { } warning)
        {
            exchange.Headers["X-Praetor-Warning"] = warning;
        }

        await exchange.RespondWithJsonAsync(held);
    }

    /// <summary>Null unless the config entry may make built-in proxies close their listeners.</summary>
    private async ValueTask<string?> FindWarningAsync(ApiExchange exchange, ConfigEntry entry)
    {
        if (BuiltInProxySupport.UnsupportedIn(entry) is not { } extension)
        {
            return null;
        }

        var request = new ServiceSpecificRequest
        {
            Datacenter = agent.Datacenter,
            Token = exchange.Token,
            ServiceName = entry.Kind == ConfigEntryKinds.ServiceDefaults ? entry.Name : "",
        };
        var listed = await CallDeadline.RunAsync(
            ended => agent.Server.CallAsync(TopologyMethods.ListProxies, request, ended),
            ProxiesWaitMax,
            agent.Agent.Time,
            exchange.Aborted
        );
        var isComplete =
            listed.TryGet(out var reply, out _)
            && !agent.Agent.Pools.HasConsulServer
            && (await agent.Tokens.ResolveAsync(exchange.Token, exchange.Aborted)).TryGet(out var permissions, out _)
            && permissions.MissingForFindings().Count == 0;
        return BuiltInProxySupport.BuildWarning(extension, reply?.Proxies ?? [], isComplete);
    }

    /// <summary>
    /// Counts the objects of a body, and each null in a list, which also decodes to a record. The parser has bounded
    /// its depth.
    /// </summary>
    private static int RecordsIn(ValueNode node) =>
        node switch
        {
            ObjectNode members => 1 + members.Entries.Sum(static it => RecordsIn(it.Value)),
            ListNode list => list.Items.Sum(static it => it is NullNode ? 1 : RecordsIn(it)),
            _ => 0,
        };

    private async ValueTask DeleteAsync(ApiExchange exchange)
    {
        var (kind, name) = KindAndName(exchange);
        if (kind.Length == 0 || name is not { Length: > 0 })
        {
            await exchange.RespondWithTextAsync(
                StatusCodes.Status404NotFound,
                "Must provide both a kind and name to delete"
            );
            return;
        }

        if (!ConfigEntryKinds.All.Contains(kind))
        {
            await exchange.RespondBadRequestAsync(ConfigEntryKinds.InvalidKindText(kind));
            return;
        }

        if (!TryReadCondition(exchange.Query, out var index, out var rejection))
        {
            await exchange.RespondWithErrorAsync(RpcError.Invalid(rejection));
            return;
        }

        var entry = ConfigEntry.ForDeletion(kind, name, index ?? 0);
        var op = index is null ? ConfigEntryOp.Delete : ConfigEntryOp.DeleteCas;
        var result = await agent.Server.CallAsync(
            ConfigEntryMethods.Delete,
            new ConfigEntryRequest(entry, op, "", exchange.Token),
            exchange.Aborted
        );
        await (
            !result.TryGet(out var reply, out var error) ? exchange.RespondWithErrorAsync(error)
            : index is null ? exchange.RespondWithJsonAsync(reply, static (json, _) => WriteNothing(json))
            : exchange.RespondWithJsonAsync(reply.Deleted)
        );
    }

    /// <summary>The name may contain slashes. It is null if the path has only a kind.</summary>
    private static (string Kind, string? Name) KindAndName(ApiExchange exchange)
    {
        var parts = exchange.PathRestText().Split('/', 2);
        return (parts[0], parts.Length > 1 ? parts[1] : null);
    }

    /// <summary>The index that <c>?cas=</c> names; null without it.</summary>
    private static bool TryReadCondition(QueryParameters query, out ulong? index, out string rejection)
    {
        index = null;
        rejection = "";
        if (query.Get("cas") is not { Length: > 0 } text)
        {
            return true;
        }

        var fault = GoNumber.ParseUnsigned(text, radix: 10, out var number);
        index = number;
        rejection = fault == GoNumberFault.None ? "" : GoNumber.Describe("ParseUint", text, fault);
        return fault == GoNumberFault.None;
    }

    private static void Write(Utf8JsonWriter json, ConfigEntry entry) => entry.WriteJson(json);

    private static void WriteNothing(Utf8JsonWriter json)
    {
        json.WriteStartObject();
        json.WriteEndObject();
    }
}
