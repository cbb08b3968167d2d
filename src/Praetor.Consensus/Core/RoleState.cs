using Praetor.Consensus.Driver;

namespace Praetor.Consensus.Core;

/// <summary>The behavior of one Raft role, and the state that exists only in that role.</summary>
internal abstract class RoleState
{
    public abstract RaftRole Kind { get; }

    /// <summary>The leader that this server follows; itself if it leads; null if unknown.</summary>
    public abstract ServerId? Leader { get; }

    /// <summary>
    /// When this server was last known to have all committed entries. Null if this role has no evidence of that.
    /// </summary>
    public virtual TimeSpan? KeptUpAt => null;

    /// <summary>Called once when the server takes this role.</summary>
    public virtual void Enter() { }

    /// <summary>Before this time <see cref="Tick"/> has nothing to do.</summary>
    public abstract TimeSpan TickAt { get; }

    /// <summary>Does what is due at the core's current time.</summary>
    public abstract void Tick();

    /// <summary>A message of the current term (or a granted pre-vote) has arrived.</summary>
    public abstract void Receive(RaftMessage message);

    /// <summary>The disk has confirmed a write.</summary>
    public virtual void Persisted() { }

    /// <summary>Called once when the server gives this role up.</summary>
    public virtual void Leave() { }
}
