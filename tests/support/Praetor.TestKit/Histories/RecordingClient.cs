using static Praetor.TestKit.Histories.KeyAction;

namespace Praetor.TestKit.Histories;

/// <summary>A client that records each operation on a key as it saw it.</summary>
public sealed class RecordingClient(string name, History history)
{
    /// <summary>Reads a key; null if there was no response, and then nothing is recorded.</summary>
    public async Task<SeenKey?> ReadAsync(IKvServer server, string key)
    {
        var called = history.Call();
        var seen = await server.ReadAsync(key);
        if (seen is not null)
        {
            history.Completed(key, name, called, new Read(seen.Value, seen.Holder));
        }

        return seen;
    }

    public Task PutAsync(IKvServer server, string key, string value) =>
        WriteAsync(key, () => server.PutAsync(key, value), _ => new Put(value));

    public Task DeleteAsync(IKvServer server, string key) =>
        WriteAsync(key, () => server.DeleteAsync(key), static _ => new Delete());

    public Task CompareAndSetAsync(IKvServer server, string key, SeenKey expected, string value) =>
        WriteAsync(
            key,
            () => server.CompareAndSetAsync(key, expected.Version, value),
            succeeded => new CompareAndSet(expected.Value, value, succeeded)
        );

    public Task<bool?> AcquireAsync(IKvServer server, string key, string session, string value) =>
        WriteAsync(
            key,
            () => server.AcquireAsync(key, session, value),
            succeeded => new Acquire(session, value, succeeded)
        );

    public Task ReleaseAsync(IKvServer server, string key, string session, string value) =>
        WriteAsync(
            key,
            () => server.ReleaseAsync(key, session, value),
            succeeded => new Release(session, value, succeeded)
        );

    /// <summary>Destroys a session that was used for one key.</summary>
    public Task DestroySessionAsync(IKvServer server, string key, string session) =>
        WriteAsync(key, () => server.DestroySessionAsync(session), _ => new EndSession(session));

    private async Task<bool?> WriteAsync(string key, Func<Task<bool?>> write, Func<bool?, KeyAction> action)
    {
        var called = history.Call();
        var succeeded = await write();
        if (succeeded is null)
        {
            history.Pending(key, name, called, action(null));
        }
        else
        {
            history.Completed(key, name, called, action(succeeded));
        }

        return succeeded;
    }
}
