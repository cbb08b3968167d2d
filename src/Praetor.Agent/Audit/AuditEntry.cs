using Praetor.Model.Journal;

namespace Praetor.Agent.Audit;

/// <summary>One line of the audit log.</summary>
public abstract record AuditEntry;

/// <summary>An event of this server's journal, without values.</summary>
public sealed record AuditedChange(JournalEvent Event) : AuditEntry;

/// <summary>Says that this server has loaded a snapshot instead of applying the log entries up to an index.</summary>
public sealed record AuditedGap(ulong LastIndex) : AuditEntry;
