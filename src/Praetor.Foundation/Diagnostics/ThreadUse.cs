namespace Praetor.Foundation.Diagnostics;

/// <summary>A thread of this process, as the system sees it.</summary>
/// <param name="Id">The operating system's thread ID.</param>
/// <param name="Name">Its name, of which Linux keeps 15 characters.</param>
/// <param name="State">What it does: <c>running</c>, <c>sleeping</c>, <c>disk wait</c> and so on.</param>
/// <param name="ProcessorTime">How long it has run on a processor.</param>
public readonly record struct ThreadUse(int Id, string Name, string State, TimeSpan ProcessorTime);
