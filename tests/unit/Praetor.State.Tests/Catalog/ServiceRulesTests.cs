using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Xunit;

namespace Praetor.State.Tests.Catalog;

/// <summary>
/// A leader of Consul writes any metadata and weights to the log; each server decides about them when it applies the
/// entry.
/// </summary>
public sealed class ServiceRulesTests
{
    private readonly StateStoreTesting _state = new();

    [Theory]
    [InlineData("", "k", 'x', 512, null)]
    [InlineData("", "k", 'x', 513, "Value is too long (limit: 512 characters)")]
    [InlineData("", "k", 'é', 257, "Value is too long (limit: 512 characters)")]
    [InlineData("", "a b", 'x', 1, "Key contains invalid characters")]
    [InlineData("", "consul-wan-federation", '1', 1, "Key prefix 'consul-' is reserved for internal use")]
    [InlineData(ServiceKinds.MeshGateway, "consul-wan-federation", '1', 1, null)]
    public void Invalid_metadata_is_rejected(string kind, string key, char filling, int length, string? fault)
    {
        var value = new string(filling, length);
        var outcome = Register(
            new()
            {
                ID = "w",
                Service = "w",
                Kind = kind,
                Meta = WireMap.From([KeyValuePair.Create(key, value)]),
            }
        );
        Assert.Equal(
            fault is null
                ? null
                : $"failed inserting service: Invalid Service Meta for node n and serviceID w: Couldn't load metadata pair ('{key}', '{value}'): {fault}",
            outcome.Rejection
        );
    }

    [Fact]
    public void Invalid_weights_are_stored_as_1()
    {
        Register(
            new()
            {
                ID = "w",
                Service = "w",
                Weights = new Weights { Passing = 70_000, Warning = 3 },
            }
        );
        Assert.Equal(new Weights { Passing = 1, Warning = 1 }, _state.Now.FindService("n", "w", peer: "")?.Weights);
    }

    private WriteOutcome Register(NodeService service) =>
        _state.Apply(it => it.EnsureRegistration(new RegisterRequest { Node = "n", Service = service }));
}
