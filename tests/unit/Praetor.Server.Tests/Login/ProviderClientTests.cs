using Praetor.Foundation.Network;
using Praetor.Server.Acl.Login;
using Xunit;
using static Praetor.Server.Tests.Login.ValidatorWorld;

namespace Praetor.Server.Tests.Login;

public sealed class ProviderClientTests
{
    [Fact]
    public async Task The_time_limit_includes_the_wait_for_a_connection()
    {
        var world = new ValidatorWorld();
        world.Web.Released = new TaskCompletionSource().Task;
        var (client, request) = (new ProviderClient(world.Seams, ""), new WebCall(new Uri("https://idp.test")));
        // One more than there are connections.
        var calls = Enumerable.Range(0, 33).Select(_ => client.SendAsync(request, Cancel)).ToList();

        world.Clock.Advance(TimeSpan.FromSeconds(15));

        await Assert.AllAsync(calls, static call => EndsAsync("no response within 15 s", () => call));
    }
}
