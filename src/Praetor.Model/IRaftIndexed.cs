namespace Praetor.Model;

/// <summary>A record in the state store that has the Raft indexes of its creation and its last change.</summary>
public interface IRaftIndexed
{
    /// <summary>The Raft index at which the record was created.</summary>
    ulong CreateIndex { get; }

    /// <summary>The Raft index at which the record was last changed.</summary>
    ulong ModifyIndex { get; }
}
