using Praetor.Model.Mesh;
using Praetor.Server.Authority;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Server.Tests.Authority;

public sealed class SigningLimitsTests
{
    private readonly SimWorld _world = new(1);

    /// <summary>Bug: four tokens that repeated their requests took all places, and no other service got a leaf.</summary>
    [Theory]
    [InlineData(40, 40, "own", 50, 0)]
    [InlineData(40, 40, "own", 0, 2)]
    [InlineData(100_000, 1, "own", 50, 0)]
    [InlineData(1, 100_000, "own", 50, 0)]
    [InlineData(1, 40, "token-0", 50, 0)]
    public void Caller_that_asks_seldom_is_served_beside_a_flood(
        int tokens,
        int identities,
        string token,
        int rate,
        int concurrent
    ) =>
        _world.Run(
            async () =>
            {
                var limits = new SigningLimits(_world);
                var settings = new CAProviderConfig { CSRMaxPerSecond = rate, CSRMaxConcurrent = concurrent };
                var (sent, signed, isOver) = (0, 0, false);
                var flood = Enumerable.Range(0, 100).Select(_ => FloodAsync()).ToList();

                for (var service = 0; service < 3; service++)
                {
                    await Task.Delay(TimeSpan.FromSeconds(1), _world);
                    Assert.True(await TrySignAsync(token, $"service-{service}"));
                }

                isOver = true;
                await Task.WhenAll(flood);
                Assert.InRange(signed / _world.Now.TotalSeconds, 40, 51);

                async Task FloodAsync()
                {
                    while (!isOver)
                    {
                        sent++;
                        await TrySignAsync($"token-{sent % tokens}", $"identity-{sent % identities}");
                    }
                }

                async Task<bool> TrySignAsync(string accessor, string identity) =>
                    (
                        await AuthorityException.CatchAsync(() =>
                            limits.RunAsync((accessor, identity), settings, SignAsync, default)
                        )
                    ).Error
                        is null;

                async ValueTask<int> SignAsync()
                {
                    await Task.Delay(TimeSpan.FromMilliseconds(40), _world);
                    return ++signed;
                }
            },
            TimeSpan.FromMinutes(1)
        );
}
