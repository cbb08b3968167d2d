using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;

namespace Praetor.Floor;

/// <summary>
/// The least that a cluster of three does for a write: one loop sends what has queued up to two others over TCP and
/// writes it beside that; each syncs once for all of it. A write is acknowledged when two of the three have synced it.
/// No elections, no state machine.
/// </summary>
internal sealed class ReplicatedFloor : IDisposable
{
    // More would make batches smaller, and syncs more.
    private const int AheadMax = 2;

    private readonly object _gate = new();
    private readonly List<Thread> _threads = [];
    private readonly List<IDisposable> _open = [];
    private readonly SemaphoreSlim _ahead = new(AheadMax);
    private readonly Dictionary<long, (int Synced, List<TaskCompletionSource> Done)> _batches = [];
    private readonly BlockingQueue<(long Number, byte[] Bytes)> _own = new();
    private readonly List<NetworkStream> _others = [];
    private List<(byte[] Record, TaskCompletionSource Done)> _queue = [];
    private bool _isStopped;

    public ReplicatedFloor(string directory)
    {
        for (var other = 0; other < 2; other++)
        {
            var listener = new TcpListener(IPAddress.Loopback, 0);
            listener.Start();
            var file = Open(directory, $"other-{other}");
            Start(() => Follow(listener, file));
            var client = new TcpClient { NoDelay = true };
            client.Connect((IPEndPoint)listener.LocalEndpoint);
            _open.Add(client);
            var stream = client.GetStream();
            _others.Add(stream);
            Start(() => ReadResponses(stream));
        }

        var own = Open(directory, "own");
        Start(() =>
        {
            while (_own.Take() is { Bytes: not null } batch)
            {
                Write(own, batch.Bytes);
                Synced(batch.Number);
            }
        });
        Start(Lead);
    }

    public Task WriteAsync(byte[] record)
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_gate)
        {
            _queue.Add((record, done));
            Monitor.Pulse(_gate);
        }

        return done.Task;
    }

    public void Dispose()
    {
        lock (_gate)
        {
            _isStopped = true;
            Monitor.Pulse(_gate);
        }

        _open.ForEach(open => open.Dispose());
        _own.Add(default);
        _threads.ForEach(thread => thread.Join());
        _ahead.Dispose();
    }

    private void Lead()
    {
        for (var number = 1L; ; number++)
        {
            List<(byte[] Record, TaskCompletionSource Done)> taken;
            lock (_gate)
            {
                while (_queue.Count == 0 && !_isStopped)
                {
                    Monitor.Wait(_gate);
                }

                if (_isStopped)
                {
                    return;
                }

                (taken, _queue) = (_queue, []);
            }

            var bytes = new byte[12 + taken.Sum(item => item.Record.Length)];
            BinaryPrimitives.WriteInt64LittleEndian(bytes, number);
            BinaryPrimitives.WriteInt32LittleEndian(bytes.AsSpan(8), bytes.Length - 12);
            var at = 12;
            foreach (var (record, _) in taken)
            {
                record.CopyTo(bytes, at);
                at += record.Length;
            }

            _ahead.Wait();
            lock (_batches)
            {
                _batches[number] = (0, [.. taken.Select(item => item.Done)]);
            }

            _own.Add((number, bytes));
            _others.ForEach(other => other.Write(bytes));
        }
    }

    private static void Follow(TcpListener listener, FileStream file)
    {
        using var client = listener.AcceptTcpClient();
        listener.Stop();
        client.NoDelay = true;
        var stream = client.GetStream();
        var head = new byte[12];
        while (stream.ReadAtLeast(head, 12, throwOnEndOfStream: false) == 12)
        {
            var bytes = new byte[BinaryPrimitives.ReadInt32LittleEndian(head.AsSpan(8))];
            stream.ReadExactly(bytes);
            Write(file, bytes);
            stream.Write(head, 0, 8);
        }
    }

    private void ReadResponses(NetworkStream stream)
    {
        var number = new byte[8];
        while (stream.ReadAtLeast(number, 8, throwOnEndOfStream: false) == 8)
        {
            Synced(BinaryPrimitives.ReadInt64LittleEndian(number));
        }
    }

    private void Synced(long number)
    {
        List<TaskCompletionSource> done;
        lock (_batches)
        {
            if (!_batches.TryGetValue(number, out var batch))
            {
                return;
            }

            if (batch.Synced == 0)
            {
                _batches[number] = (1, batch.Done);
                return;
            }

            _batches.Remove(number);
            done = batch.Done;
        }

        _ahead.Release();
        done.ForEach(static item => item.SetResult());
    }

    private static void Write(FileStream file, byte[] bytes)
    {
        file.Write(bytes);
        RandomAccess.FlushToDisk(file.SafeFileHandle);
    }

    private FileStream Open(string directory, string name)
    {
        var file = new FileStream(Path.Join(directory, name), FileMode.Create, FileAccess.Write, FileShare.Read, 0);
        _open.Add(file);
        return file;
    }

    private void Start(Action work)
    {
        var thread = new Thread(() =>
        {
            try
            {
                work();
            }
            catch (Exception ended) when (ended is IOException or ObjectDisposedException or SocketException)
            {
                // The bench is over.
            }
        })
        {
            IsBackground = true,
        };
        _threads.Add(thread);
        thread.Start();
    }

    private sealed class BlockingQueue<T>
    {
        private readonly Queue<T> _items = new();

        public void Add(T item)
        {
            lock (_items)
            {
                _items.Enqueue(item);
                Monitor.Pulse(_items);
            }
        }

        public T Take()
        {
            lock (_items)
            {
                while (_items.Count == 0)
                {
                    Monitor.Wait(_items);
                }

                return _items.Dequeue();
            }
        }
    }
}
