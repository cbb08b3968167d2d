using System.Reflection;
using System.Text.Json.Nodes;

namespace Praetor.Packages.Tests.Api;

/// <summary>No method ignores an option. These tests call every method, whether it is generated or not.</summary>
public sealed class OptionTests(AgentProcess agent) : IClassFixture<AgentProcess>
{
    private static readonly JsonNode Paths = JsonNode.Parse(Raw.ReadRepositoryFile("docs/reference/openapi.json"))![
        "paths"
    ]!;

    private static readonly Dictionary<string, (string Property, object Value)> Common = new()
    {
        ["dc"] = ("Datacenter", "dc2"),
        ["stale"] = ("Consistency", Consistency.Stale),
        ["consistent"] = ("Consistency", Consistency.Consistent),
        ["leader"] = ("Consistency", Consistency.Leader),
        ["max_stale"] = ("MaxStale", TimeSpan.FromSeconds(1)),
        ["index"] = ("WaitIndex", 1UL),
        ["wait"] = ("WaitTime", TimeSpan.FromMinutes(1)),
        ["cached"] = ("UseCache", true),
    };

    [Fact]
    public async Task Method_rejects_exactly_the_common_options_that_its_endpoint_lacks()
    {
        List<string> wrong = [];
        foreach (var (endpoint, area, name) in Raw.ListMethods())
        {
            var method = area.GetMethod(name)!;
            var type = GetOptionsType(method) == typeof(RequestOptions) ? typeof(QueryOptions) : GetOptionsType(method);
            foreach (
                var (parameter, (property, value)) in Common.Where(it =>
                    type.GetProperty(it.Value.Property) is not null
                )
            )
            {
                var options = Activator.CreateInstance(type)!;
                type.GetProperty(property)!.SetValue(options, value);
                if (await RejectsAsync(method, options) == Supports(endpoint, parameter))
                {
                    wrong.Add($"{area.Name}.{name}: {parameter}");
                }
            }
        }

        Assert.Empty(wrong);
    }

    [Theory]
    [InlineData("filter", "Filter")]
    [InlineData("near", "Near")]
    [InlineData("node-meta", "NodeMeta")]
    [InlineData("merge-central-config", "MergeCentralConfig")]
    public void Option_that_selects_results_compiles_only_if_the_endpoint_has_it(string parameter, string property) =>
        Assert.All(
            // methods.txt omits this parameter from the list of ingress gateways.
            Raw.ListMethods()
                .Where(it => (it.Name, parameter) != ("ListIngressGatewaysAsync", "merge-central-config")),
            it =>
                Assert.Equal(
                    Supports(it.Endpoint, parameter),
                    GetOptionsType(it.Area.GetMethod(it.Name)!).GetProperty(property) is not null
                )
        );

    [Fact]
    public async Task Options_of_another_operation_are_rejected()
    {
        var foreign = new ListTokensOptions { Policy = "p" };
        var methods = Raw.ListMethods()
            .Select(it => it.Area.GetMethod(it.Name)!)
            .Where(it => GetOptionsType(it).IsInstanceOfType(foreign) && it.Name != "ListTokensAsync");
        await Assert.AllAsync(methods, async it => Assert.True(await RejectsAsync(it, foreign)));

        var client = agent.Client;
        await Assert.ThrowsAsync<ArgumentException>("options", () => client.Locks.TryDeleteAsync("k", foreign));
        await Assert.ThrowsAsync<ArgumentException>(
            "options",
            () => client.SendAsync(new(HttpMethod.Get, "/v1/kv/k"), foreign)
        );
        await Assert.ThrowsAsync<ArgumentException>(
            "options",
            async () => await client.WatchServiceAsync("web", new() { Query = foreign }).FirstAsync()
        );
    }

    [Fact]
    public async Task Watch_of_an_endpoint_that_cannot_block_and_a_cache_age_without_the_cache_are_rejected()
    {
        var watch = agent.Client.WatchAsync((client, query, token) => client.Status.GetLeaderAsync(query, token));
        await Assert.ThrowsAsync<ArgumentException>("options", async () => await watch.FirstAsync());
        await Assert.ThrowsAsync<ArgumentException>(
            "options",
            () => agent.Client.Catalog.ListServicesAsync(new() { CacheMaxAge = TimeSpan.Zero })
        );
    }

    [Fact]
    public async Task Write_to_the_catalog_goes_to_the_datacenter_of_its_options_or_its_client()
    {
        using var remote = new PraetorClient(
            new()
            {
                Addresses = { agent.Address },
                Token = AgentProcess.RootToken,
                Datacenter = "mars",
            }
        );
        var local = agent.Client.Catalog;
        var node = new CatalogRegistration { Node = "kept", Address = "203.0.113.1" };
        await Assert.ThrowsAnyAsync<PraetorException>(() => remote.Catalog.RegisterAsync(node));
        await remote.Catalog.RegisterAsync(node, new() { Datacenter = "dc1" });

        await Assert.ThrowsAnyAsync<PraetorException>(() => remote.Catalog.DeregisterNodeAsync("kept"));
        await Assert.ThrowsAnyAsync<PraetorException>(() =>
            local.DeregisterNodeAsync("kept", new() { Datacenter = "mars" })
        );
        Assert.NotNull((await local.GetNodeAsync("kept")).Value);

        node.Datacenter = "dc1";
        await remote.Catalog.RegisterAsync(node);
        await Assert.ThrowsAsync<ArgumentException>(() => local.RegisterAsync(node, new() { Datacenter = "mars" }));
    }

    private static Type GetOptionsType(MethodInfo method) => method.GetParameters()[^2].ParameterType;

    private static bool Supports(string endpoint, string parameter)
    {
        var (verb, path) = (endpoint.Split(' ')[0], endpoint.Split(' ')[1]);
        var names = (Paths[path]![verb.ToLowerInvariant()]!["parameters"]?.AsArray() ?? []).Select(it =>
            $"{it!["name"] ?? it["$ref"]}".Split('/')[^1]
        );
        return names.Contains(parameter)
            || (parameter, path)
                is
                    ("dc", "/v1/catalog/register" or "/v1/catalog/deregister")
                    or
                    ("index", "/v1/agent/service/{id}");
    }

    /// <summary>The call is cancelled from the start, so that an accepted call neither changes anything nor waits.</summary>
    private async Task<bool> RejectsAsync(MethodInfo method, object options)
    {
        var area = typeof(PraetorClient).GetProperties().FirstOrDefault(it => it.PropertyType == method.DeclaringType);
        var target = area?.GetValue(agent.Client) ?? agent.Client;
        method = method.IsGenericMethod ? method.MakeGenericMethod(typeof(ServiceDefaultsEntry)) : method;
        object?[] arguments =
        [
            .. method.GetParameters()[..^2].Select(it => CreateArgument(it.ParameterType)),
            options,
            new CancellationToken(canceled: true),
        ];
        var failure = await Record.ExceptionAsync(() =>
            method.Invoke(target, BindingFlags.DoNotWrapExceptions, null, arguments, null) as Task ?? Task.CompletedTask
        );

        // Callers share a blocking query, so it is sent without their cancellation token. Its error can win the race.
        Assert.True(
            failure
                is null
                    or OperationCanceledException
                    or PraetorException
                    or ArgumentException { ParamName: "options" },
            $"{method.Name}: {failure}"
        );
        return failure is ArgumentException;
    }

    private static object? CreateArgument(Type type)
    {
        object[] examples =
        [
            "a",
            new List<string> { "a" },
            new List<TransactionOperation>(),
            new KeyValueEntry { Key = "a" },
            new ServiceDefaultsEntry { Name = "a" },
            Stream.Null,
        ];
        return Array.Find(examples, type.IsInstanceOfType) ?? Activator.CreateInstance(type);
    }
}
