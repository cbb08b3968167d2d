using System.Threading.Channels;
using Praetor.Foundation.Loops;
using Praetor.Registrator.Containers;

namespace Praetor.Registrator.Sync;

/// <summary>
/// Stays subscribed to the container engine's events, and puts them into an inbox that has one reader.
/// </summary>
internal sealed class EngineEvents(EngineClient engine, TimeProvider time)
{
    // As many as Docker queues for a subscriber. When both queues are full Docker drops events, which the next list of
    // containers makes up for.
    private const int InboxLength = 1024;

    private static readonly Backoff Reconnects = new(TimeSpan.FromMilliseconds(100), TimeSpan.FromSeconds(2));

    private readonly Channel<Input> _inbox = Channel.CreateBounded<Input>(InboxLength);

    public ChannelReader<Input> Inbox => _inbox.Reader;

    /// <summary>Runs until it is cancelled.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        var failures = 0;
        while (true)
        {
            var began = time.GetTimestamp();
            try
            {
                await engine.FollowAsync(it => _inbox.Writer.WriteAsync(new Input(it, null), stopping), stopping);
            }
            catch (IOException failure)
            {
                await _inbox.Writer.WriteAsync(new Input(null, failure.Message), stopping);
                failures = time.GetElapsedTime(began) > Reconnects.Max ? 1 : failures + 1;
                await Task.Delay(Reconnects.After(failures), time, stopping);
            }
        }
    }

    /// <summary>
    /// Holds an event, or the reason why the subscription has failed. If both are null, a new subscription has begun.
    /// </summary>
    public readonly record struct Input(ContainerEvent? Event, string? Fault);
}
