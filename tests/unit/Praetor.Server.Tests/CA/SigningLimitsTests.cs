using Praetor.Model.Mesh;
using Praetor.Server.CA;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Server.Tests.CA;

public sealed class SigningLimitsTests
{
    private readonly SimWorld _world = new(1);

    [Theory]
    [InlineData(50, 0)]
    [InlineData(0, 2)]
    public void Flood_is_signed_at_the_configured_rate(int rate, int concurrent) =>
        _world.Run(
            async () =>
            {
                var limits = new SigningLimits(_world);
                var settings = new CAProviderConfig { CSRMaxPerSecond = rate, CSRMaxConcurrent = concurrent };
                var signed = 0;
                var isOver = false;
                var flood = Enumerable.Range(0, 100).Select(_ => FloodAsync()).ToList();

                await Task.Delay(TimeSpan.FromSeconds(3), _world);

                isOver = true;
                await Task.WhenAll(flood);
                Assert.InRange(signed / _world.Now.TotalSeconds, 40, 51);

                async Task FloodAsync()
                {
                    while (!isOver)
                    {
                        await CAException.CatchAsync(() => limits.RunAsync(settings, SignAsync, default));
                        await Task.Delay(TimeSpan.FromMilliseconds(10), _world);
                    }
                }

                async ValueTask<int> SignAsync()
                {
                    await Task.Delay(TimeSpan.FromMilliseconds(40), _world);
                    return ++signed;
                }
            },
            TimeSpan.FromMinutes(1)
        );
}
