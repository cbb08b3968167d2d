using System.Net;
using System.Threading.Channels;
using Praetor.Gossip.Tunnels;
using Praetor.Gossip.Wire;

namespace Praetor.TestKit.Pools;

/// <summary>
/// Members named <c>node.datacenter</c> that reach each other only by name: all advertise one address, at which none
/// listens.
/// </summary>
public sealed class MemoryTunnels(PoolWorld world) : IPoolTunnels
{
    private static readonly IPAddress Gateway = IPAddress.Parse("192.0.2.9");

    private readonly SortedList<string, PoolMember> _members = new(StringComparer.Ordinal);
    private readonly List<CancellationTokenSource> _open = [];
    private int _hangs;

    /// <summary>How many tunnels for packets were opened.</summary>
    public int PacketTunnels { get; private set; }

    /// <summary>Whether no tunnel can be opened.</summary>
    public bool IsDown { get; set; }

    public PoolMember Start(string name)
    {
        var own = new SortedList<string, string> { ["dc"] = name.Split('.')[1] };
        var member = world.Start(
            _members.Count + 1,
            options =>
                options with
                {
                    Member = options.Member with
                    {
                        Name = name,
                        Tags = own,
                        Address = new GossipAddress(Gateway, 8302),
                    },
                },
            tunnels: this
        );
        return _members[name] = member;
    }

    /// <summary>Closes all tunnels at their receiving ends, as a gateway that restarts.</summary>
    public void CloseAll() => _open.ToList().ForEach(static it => it.Cancel());

    /// <summary>The tunnels that are open stay so and deliver nothing more, as behind a gateway that hangs.</summary>
    public void HangAll() => _hangs++;

    public bool LeadsTo(string node) => node.Length > 0;

    public ValueTask<Stream> DialForPacketsAsync(string node, CancellationToken cancellationToken)
    {
        PacketTunnels++;
        return DialAsync(node, static it => it.Pool.ServePacketsAsync);
    }

    public ValueTask<Stream> DialForStreamAsync(string node, CancellationToken cancellationToken) =>
        DialAsync(node, static it => it.Pool.ServeStreamAsync);

    private ValueTask<Stream> DialAsync(
        string node,
        Func<PoolMember, Func<Stream, IPAddress, CancellationToken, Task>> serverOf
    )
    {
        var member = _members.Values.FirstOrDefault(it =>
            node is ['*', .. var rest] ? it.Name.EndsWith(rest, StringComparison.Ordinal) : it.Name == node
        );
        if (IsDown || member is null)
        {
            throw new IOException($"no route to {node}");
        }

        var (there, back) = (Channel.CreateUnbounded<byte>(), Channel.CreateUnbounded<byte>());
        var hangs = _hangs;
        var (near, far) = (new End(back, there, () => _hangs > hangs), new End(there, back, static () => false));
        var (ended, serve) = (new CancellationTokenSource(), serverOf(member));
        _open.Add(ended);
        member.Run("tunnel", ServeAsync);
        return ValueTask.FromResult<Stream>(near);

        async Task ServeAsync(CancellationToken stopping)
        {
            try
            {
                await using var stopped = stopping.Register(ended.Cancel);
                await serve(far, Gateway, ended.Token);
            }
            catch (OperationCanceledException)
            {
                // Closed, idle, or stopping.
            }
            finally
            {
                _open.Remove(ended);
                ended.Dispose();
                await far.DisposeAsync();
            }
        }
    }

    /// <summary>One end of a tunnel. The stream of a pipe would leave the simulated world.</summary>
    private sealed class End(ChannelReader<byte> reads, ChannelWriter<byte> writes, Func<bool> hangs) : MemoryStream
    {
        public override async ValueTask<int> ReadAsync(
            Memory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            await reads.WaitToReadAsync(cancellationToken);
            var count = 0;
            while (count < buffer.Length && reads.TryRead(out var next))
            {
                buffer.Span[count++] = next;
            }

            return count;
        }

        public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
        {
            foreach (var it in hangs() ? [] : buffer.Span)
            {
                writes.TryWrite(it);
            }

            return ValueTask.CompletedTask;
        }

        protected override void Dispose(bool disposing)
        {
            writes.TryComplete();
            base.Dispose(disposing);
        }
    }
}
