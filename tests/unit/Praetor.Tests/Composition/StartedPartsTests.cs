using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Composition;
using Praetor.Foundation.Loops;
using Xunit;

namespace Praetor.Tests.Composition;

public sealed class StartedPartsTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Parts_stop_once_in_reverse_order_and_outlive_the_loops(bool stopsBeforeDisposal)
    {
        var steps = new List<string>();
        var background = new Background(NullLogger<Background>.Instance, static (_, failure) => throw failure);
        var parts = new StartedParts(background);
        parts.Add(new Part("role", steps), static it => it.EndWaits());
        background.Run("loop", RunAsync, parts.Stopping);
        parts.Add(new Part("http", steps), static it => it.EndWaits(), static it => it.DrainAsync());

        if (stopsBeforeDisposal)
        {
            await parts.StopAsync();
        }

        await parts.DisposeAsync();

        Assert.Equal(["wake http", "wake role", "drain http", "exit loop", "dispose http", "dispose role"], steps);

        async Task RunAsync(CancellationToken stopping)
        {
            await Task.WhenAny(Task.Delay(Timeout.Infinite, stopping));
            steps.Add("exit loop");
        }
    }

    private sealed class Part(string name, List<string> steps) : IDisposable
    {
        public void EndWaits() => steps.Add($"wake {name}");

        public async ValueTask DrainAsync()
        {
            await Task.Yield();
            steps.Add($"drain {name}");
        }

        public void Dispose() => steps.Add($"dispose {name}");
    }
}
