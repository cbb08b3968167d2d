"""Starts agents and other programs for all Python tests and scripts. Importing a module has no side effect.

README.md lists the modules. Only `fixtures` needs pytest, and the other modules need only the standard library.
"""
