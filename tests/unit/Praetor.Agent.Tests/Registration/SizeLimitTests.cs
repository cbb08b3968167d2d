using Praetor.Agent.Registration;
using Praetor.Foundation.Text;
using Praetor.Model.Services;
using Xunit;

namespace Praetor.Agent.Tests.Registration;

/// <summary>
/// Bug: the agent accepted registrations that the leader then rejected, so the client never saw an error.
/// </summary>
public sealed class SizeLimitTests
{
    private const string Client = "secret";

    [Fact]
    public void Agent_rejects_an_ID_that_is_too_long_for_the_catalog() =>
        new RegistrarWorld().Live(async registrar =>
        {
            var id = new string('i', 1025);

            Assert.Equal(
                "Service ID is longer than 1024 bytes",
                await RegisterAsync(registrar, new() { Name = "web", ID = id })
            );
            Assert.Null(await RegisterAsync(registrar, new() { Name = "web" }));
            Assert.Equal("Check ID is longer than 1024 bytes", await AddCheckAsync(registrar, id));
        });

    [Fact]
    public void Agent_counts_the_checks_that_a_service_already_has() =>
        new RegistrarWorld().Live(async registrar =>
        {
            Assert.Null(await RegisterAsync(registrar, new() { Name = "web", Tags = [new string('t', 450_000)] }));
            for (var number = 0; number < 18; number++)
            {
                Assert.Null(await AddCheckAsync(registrar, $"c{number}"));
            }

            Assert.Contains(
                "would repeat names and tags",
                await AddCheckAsync(registrar, "c18"),
                StringComparison.Ordinal
            );
            Assert.Null(await AddCheckAsync(registrar, "c17"));
        });

    private static async Task<string?> RegisterAsync(Registrar registrar, ServiceDefinition service) =>
        (await registrar.RegisterServiceAsync(service, Client, replaceChecks: false, CancellationToken.None))?.Text;

    private static async Task<string?> AddCheckAsync(Registrar registrar, string name)
    {
        var check = new CheckDefinition
        {
            Type = new() { Name = name, Ttl = GoDuration.FromSeconds(600) },
            ServiceID = "web",
        };
        return (await registrar.RegisterCheckAsync(check, Client, CancellationToken.None))?.Text;
    }
}
